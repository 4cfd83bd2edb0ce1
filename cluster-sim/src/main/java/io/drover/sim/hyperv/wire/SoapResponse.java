package io.drover.sim.hyperv.wire;

import io.drover.sim.hyperv.repository.Xml;
import java.util.UUID;

/** A response: its HTTP status and envelope text. */
record SoapResponse(int status, String envelope) {
    private static final String PREFIXES = " xmlns:s=\"" + WsmanUris.SOAP + "\" xmlns:a=\"" + WsmanUris.ADDRESSING
            + "\" xmlns:n=\"" + WsmanUris.ENUMERATION + "\" xmlns:w=\"" + WsmanUris.WSMAN + "\"";

    static SoapResponse of(SoapRequest request, String action, String body, String language) {
        return new SoapResponse(200, envelope(action, request.messageId(), body, language));
    }

    static SoapResponse identity(String version) {
        return new SoapResponse(
                200,
                "<s:Envelope xml:lang=\"en-US\" xmlns:s=\"" + WsmanUris.SOAP
                        + "\"><s:Header/><s:Body><wsmid:IdentifyResponse"
                        + " xmlns:wsmid=\"" + WsmanUris.IDENTITY + "\"><wsmid:ProtocolVersion>" + WsmanUris.WSMAN
                        + "</wsmid:ProtocolVersion><wsmid:ProductVendor>Microsoft Corporation</wsmid:ProductVendor>"
                        + "<wsmid:ProductVersion>OS: " + version + " SP: 0.0 Stack: 3.0</wsmid:ProductVersion>"
                        + "</wsmid:IdentifyResponse></s:Body></s:Envelope>");
    }

    /** Reports a fault of WinRM itself. */
    static SoapResponse fault(WsmanFault fault, String relatesTo, String language) {
        return fault(fault, wsmanFault(fault, Xml.escape(fault.reason())), relatesTo, language);
    }

    /** Reports an error of WMI as recorded from real hosts: WMI's own code is lost, and WinRM's stands in its place. */
    static SoapResponse wmiError(WsmanFault fault, String relatesTo, String language) {
        String detail = "<p:MSFT_WmiError xmlns:p=\"" + WsmanUris.WMI_ERROR + "\" xmlns:xsi=\"" + WsmanUris.XSI
                + "\" xsi:type=\"p:MSFT_WmiError_Type\"><p:CIMStatusCode>" + fault.cimStatus()
                + "</p:CIMStatusCode><p:Message>"
                + Xml.escape(fault.reason()) + "</p:Message><p:error_Category>0</p:error_Category><p:error_Code>"
                + fault.code() + "</p:error_Code><p:error_Type>HRESULT</p:error_Type></p:MSFT_WmiError>";
        return fault(fault, detail, relatesTo, language);
    }

    /** Reports an error of WMI in the other form that clients have met. */
    static SoapResponse extendedStatus(WsmanFault fault, String relatesTo, String language) {
        String status = "<f:ProviderFault><f:ExtendedError><p:__ExtendedStatus xmlns:p=\"" + WsmanUris.WMI_ERROR
                + "\"><p:StatusCode>" + fault.wmiError()
                + "</p:StatusCode></p:__ExtendedStatus></f:ExtendedError></f:ProviderFault>";
        return fault(fault, wsmanFault(fault, status), relatesTo, language);
    }

    private static String wsmanFault(WsmanFault fault, String message) {
        return "<f:WSManFault xmlns:f=\"" + WsmanUris.FAULT + "\" Code=\"" + fault.code()
                + "\" Machine=\"emulated\"><f:Message>" + message + "</f:Message></f:WSManFault>";
    }

    private static SoapResponse fault(WsmanFault fault, String detail, String relatesTo, String language) {
        String body = "<s:Fault><s:Code><s:Value>s:" + (fault.isSenders() ? "Sender" : "Receiver") + "</s:Value>"
                + "<s:Subcode><s:Value>" + fault.subcode()
                + "</s:Value></s:Subcode></s:Code><s:Reason><s:Text xml:lang=\""
                + language + "\">" + Xml.escape(fault.reason()) + "</s:Text></s:Reason><s:Detail>" + detail
                + "</s:Detail></s:Fault>";
        return new SoapResponse(500, envelope(WsmanUris.FAULT_ACTION, relatesTo, body, language));
    }

    private static String envelope(String action, String relatesTo, String body, String language) {
        return "<s:Envelope xml:lang=\"" + language + "\"" + PREFIXES + "><s:Header><a:Action>" + Xml.escape(action)
                + "</a:Action><a:MessageID>uuid:" + UUID.randomUUID() + "</a:MessageID><a:To>" + WsmanUris.ANONYMOUS
                + "</a:To>" + (relatesTo.isEmpty() ? "" : "<a:RelatesTo>" + Xml.escape(relatesTo) + "</a:RelatesTo>")
                + "</s:Header><s:Body>" + body + "</s:Body></s:Envelope>";
    }
}
