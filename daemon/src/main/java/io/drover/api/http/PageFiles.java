package io.drover.api.http;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The files of the web page. They are read on demand, so an agent that nobody looks at keeps none in memory. */
final class PageFiles {
    private static final String HTML = "text/html; charset=utf-8";
    private static final String SCRIPT = "text/javascript; charset=utf-8";

    private static final String STYLES = "text/css; charset=utf-8";
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    private static final List<String> MODULES = List.of(
            "controls",
            "remedy",
            "page",
            "live",
            "format",
            "overview",
            "hosts",
            "host",
            "windows",
            "eviction",
            "eviction-plan",
            "vm",
            "graph",
            "availability",
            "vms",
            "discover",
            "operations",
            "timeline",
            "incident",
            "settings",
            "integrations",
            "actions",
            "dialog",
            "fields",
            "choosing",
            "wish",
            "failover",
            "replicas",
            "replica-preview",
            "capacity",
            "maintenance",
            "window",
            "placement",
            "save",
            "login");

    private PageFiles() {}

    static Page index() {
        return Page.resource("page.html", HTML);
    }

    /** Returns the page that says how to get in, with or without its form for a password. */
    static Page login(int status, boolean hasForm) {
        String page = new String(Page.packed("login.html"), StandardCharsets.UTF_8);
        return new Page(status, HTML, Page.utf8(hasForm ? page.replace("<form hidden>", "<form>") : page));
    }

    /** Returns all other files, by path. */
    static Map<String, Supplier<Page>> assets() {
        Map<String, Supplier<Page>> assets = new HashMap<>();
        MODULES.forEach(name -> assets.put("/" + name + ".js", () -> Page.resource(name + ".js", SCRIPT)));
        assets.put(
                "/lit-html.js", () -> Page.resource("/META-INF/resources/webjars/lit-html/3.3.2/lit-html.js", SCRIPT));
        assets.put("/uplot.js", () -> Page.resource(UPLOT + "uPlot.esm.js", SCRIPT));
        assets.put("/uplot.css", () -> Page.resource(UPLOT + "uPlot.min.css", STYLES));
        assets.put("/page.css", () -> Page.resource("page.css", STYLES));
        assets.put("/icon.svg", () -> Page.resource("icon.svg", "image/svg+xml"));
        return assets;
    }
}
