package io.drover.model.windows;

import io.drover.model.OperationId;
import io.drover.model.text.ShellWords;

/**
 * Asks an agent to have its Windows failover cluster live migrate one of its host's roles. An agent passes an order on
 * once; another attempt is another order.
 *
 * @param group the role's name in the Windows cluster
 * @param node the target's name there
 */
public record RoleOrder(OperationId operation, String group, String node, int attempt) {
    /** Returns the cmdlet that does the same. */
    public String cmdlet() {
        // PowerShell ends a text at typographic quotes too.
        return "Move-ClusterVirtualMachineRole -Name " + ShellWords.powerShell(group) + " -Node " + node
                + " -MigrationType Live";
    }
}
