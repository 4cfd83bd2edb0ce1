package io.drover.api.http;

import com.google.protobuf.ProtocolMessageEnum;
import io.drover.model.text.NameOrder;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.json.ProtoWords;
import io.drover.platform.messages.VmHosts;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.FailoverSummary;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.StepState;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Cuts a status down to what one view of the page shows, so that the browser's work does not grow with the cluster. Pure.
 *
 * @param view {@code hosts}, {@code host}, {@code vms}, {@code vm}, or {@code placement} for the VMs that start after
 *     others; any other gets neither hosts nor VMs
 * @param filter the name of the one host or VM; otherwise words that must all occur in a name, state, node or message,
 *     in any case, with * for any text
 * @param sort a column of the VM table, with a leading minus for descending order
 * @param page from 0; the last page stands in for any later one
 */
record Selection(String view, String filter, String sort, int page) {
    private static final int HOSTS = 24;
    private static final int VMS_OF_HOST = 24;
    private static final int ROWS = 50;
    private static final int STEPS = 50;
    private static final int OPERATIONS = 30;

    /** Returns the cut-down {@code status}, and the totals that were cut off. */
    ObjectNode of(GetStatusResponse whole) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        GetStatusResponse.Builder shown =
                whole.toBuilder().clearNodes().clearVms().clearOperations().clearOpenNodes();
        shown.clearProblems()
                .clearProblemDetails()
                .clearToDo()
                .clearFailoverAdvice()
                .clearFailovers();
        shown.getSettingsBuilder().clearRules().clearUpdateHistory();
        Map<Boolean, List<JsonNode>> failovers = whole.getFailoversList().stream()
                .collect(Collectors.partitioningBy(
                        FailoverSummary::getToReplicas, Collectors.mapping(ProtoJson::tree, Collectors.toList())));
        tree.putArray("failovers").addAll(failovers.get(false));
        tree.set(
                "replicaFailover",
                Objects.requireNonNull(failovers.get(true)).stream().findFirst().orElse(tree.nullNode()));
        tree.put("openNodes", whole.getOpenNodesCount()).setAll(Headline.of(whole));
        count(whole.getNodesList(), NodeStatus::getState, tree.putObject("nodes"));
        count(whole.getVmsList(), VmStatus::getState, tree.putObject("vms"));
        ObjectNode steps = tree.putObject("steps");
        for (OperationRecord operation : first(OPERATIONS, whole.getOperationsList().stream())) {
            count(operation.getStepsList(), OperationStep::getState, steps.putObject(operation.getId()));
            Stream<OperationStep> openFirst = operation.getStepsList().stream()
                    .sorted(Comparator.comparing(
                                    (OperationStep step) -> step.getState() != StepState.STEP_STATE_RUNNING)
                            .thenComparing(step -> step.getState() == StepState.STEP_STATE_DONE));
            shown.addOperations(operation.toBuilder().clearSteps().addAllSteps(first(STEPS, openFirst)));
        }
        if (view.equals("hosts")) {
            hosts(whole, shown, tree);
        } else if (view.equals("vm")) {
            whole.getVmsList().stream()
                    .filter(vm -> vm.getName().equalsIgnoreCase(filter))
                    .forEach(shown::addVms);
            List<String> hosts = shown.getVmsList().stream().map(VmHosts::of).toList();
            whole.getNodesList().stream()
                    .filter(node -> hosts.contains(node.getName()))
                    .forEach(shown::addNodes);
        } else if (view.equals("vms") || view.equals("host")) {
            boolean isOfHost = view.equals("host");
            whole.getNodesList().stream()
                    .filter(node -> isOfHost && node.getName().equalsIgnoreCase(filter))
                    .forEach(shown::addNodes);
            List<VmStatus> matching = whole.getVmsList().stream()
                    .filter(isOfHost ? vm -> VmHosts.of(vm).equalsIgnoreCase(filter) : matcher(Selection::text))
                    .sorted(order())
                    .toList();
            paged(matching, ROWS, tree).forEach(vm -> shown.addVms(brief(vm)));
            whole.getNodesList().stream()
                    .filter(node -> node.getState() == NodeState.NODE_STATE_UP && !node.getWitness())
                    .map(NodeStatus::getName)
                    .forEach(tree.putArray("targets")::add);
        } else if (view.equals("placement")) {
            List<VmStatus> waiting = whole.getVmsList().stream()
                    .filter(vm -> vm.getSpec().getStartAfterCount() > 0)
                    .sorted(order())
                    .toList();
            shown.addAllVms(paged(waiting, ROWS, tree));
        }
        return tree.set("status", ProtoJson.tree(shown.build()));
    }

    private void hosts(GetStatusResponse whole, GetStatusResponse.Builder shown, ObjectNode tree) {
        List<NodeStatus> matching = new ArrayList<>(whole.getNodesList().stream()
                .filter(matcher(
                        node -> node.getName() + " " + ProtoWords.of(node.getState()) + " " + node.getMessage()))
                .sorted(Comparator.comparing(NodeStatus::getName, NameOrder::compare))
                .toList());
        if (matching.size() > HOSTS) {
            // Only then, because cards that change places are hard to follow.
            matching.sort(Comparator.comparing(node -> node.getState() == NodeState.NODE_STATE_UP
                    && node.getMessage().isEmpty()));
        }
        Map<String, List<VmStatus>> byNode = new LinkedHashMap<>();
        ObjectNode hosted = tree.putObject("hosted");
        for (NodeStatus node : paged(matching, HOSTS, tree)) {
            shown.addNodes(node.toBuilder().clearVms().clearRemainingVms());
            byNode.put(node.getName(), new ArrayList<>());
        }
        byNode.put("", new ArrayList<>());
        Set<VmStatus> vms = new LinkedHashSet<>();
        for (VmStatus vm : whole.getVmsList()) {
            Optional.ofNullable(byNode.get(cardOf(vm))).ifPresent(here -> here.add(vm));
            if (vm.hasMove() && byNode.containsKey(vm.getMove().getTarget())) {
                vms.add(brief(vm));
            }
        }
        byNode.forEach((node, here) -> {
            hosted.put(node, here.size());
            here.sort(Comparator.comparing(vm -> vm.getState() == VmState.VM_STATE_RUNNING));
            first(VMS_OF_HOST, here.stream()).forEach(vm -> vms.add(brief(vm)));
        });
        vms.stream()
                .sorted(Comparator.comparing(VmStatus::getName, NameOrder::compare))
                .forEach(shown::addVms);
    }

    /** A VM that should run and can run on one host only stays on that host's card while it is down. */
    private static String cardOf(VmStatus vm) {
        return vm.getDesired() == DesiredState.DESIRED_STATE_RUNNING ? VmHosts.of(vm) : vm.getNode();
    }

    private <T> List<T> paged(List<T> all, int size, ObjectNode tree) {
        int pages = Math.max(1, (all.size() + size - 1) / size);
        int shown = Math.min(page, pages - 1);
        tree.put("matching", all.size()).put("page", shown).put("pages", pages);
        return all.subList(shown * size, Math.min(all.size(), (shown + 1) * size));
    }

    private <T> Predicate<T> matcher(Function<T, String> text) {
        List<String[]> words = Stream.of(filter.toLowerCase(Locale.ROOT).split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.split("\\*", -1))
                .toList();
        return item -> {
            String all = words.isEmpty() ? "" : text.apply(item).toLowerCase(Locale.ROOT);
            return words.stream().allMatch(parts -> hasInOrder(all, parts));
        };
    }

    private static boolean hasInOrder(String text, String[] parts) {
        int from = 0;
        for (String part : parts) {
            int at = text.indexOf(part, from);
            if (at < 0) {
                return false;
            }
            from = at + part.length();
        }
        return true;
    }

    private static String text(VmStatus vm) {
        return String.join(
                " ", vm.getName(), vm.getNameOnHost(), ProtoWords.of(vm.getState()), VmHosts.of(vm), vm.getMessage());
    }

    private Comparator<VmStatus> order() {
        Comparator<VmStatus> byName = Comparator.comparing(VmStatus::getName, NameOrder::compare);
        Comparator<VmStatus> column = switch (sort.replace("-", "")) {
            case "state" -> Comparator.comparing(VmStatus::getState);
            case "node" -> Comparator.comparing(VmHosts::of, NameOrder::compare);
            case "memory" -> Comparator.comparingLong(VmStatus::getMemory);
            case "cpus" -> Comparator.comparingInt(VmStatus::getCpus);
            case "priority" -> Comparator.comparing(VmStatus::getPriority);
            default -> byName;
        };
        return (sort.startsWith("-") ? column.reversed() : column).thenComparing(byName);
    }

    private static VmStatus brief(VmStatus vm) {
        return vm.toBuilder().clearSpec().clearFailures().clearLastMigration().build();
    }

    private static <T> List<T> first(int most, Stream<T> items) {
        return items.limit(most).toList();
    }

    private static <T> void count(List<T> items, Function<T, ProtocolMessageEnum> state, ObjectNode counts) {
        items.stream()
                .collect(Collectors.groupingBy(state, LinkedHashMap::new, Collectors.counting()))
                .forEach((value, number) -> counts.put(ProtoWords.of(value), number));
    }
}
