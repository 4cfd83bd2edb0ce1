package io.drover.sim.plan;

import io.drover.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Generates problems from a seed. Hosts have 64 processors, and stand in racks of eight. */
public final class RandomProblems {

    private static final long GIB = 1L << 30;
    private static final int RACK = 8;

    /** The share of VMs, in percent, that have at most 1, 2, 4 and so on up to 64 GiB. */
    private static final int[] SIZES = {20, 40, 62, 80, 91, 97, 100};

    private RandomProblems() {}

    /** Returns a cluster with 20 to 40 VMs on each host, no host above 92 %, and every 20th VM in a group of three. */
    public static PlanningProblem mixed(int hosts, int evacuated, long gibibytes, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<PlanningProblem.Node> nodes = nodes(hosts, evacuated, gibibytes);
        List<PlanningProblem.Vm> vms = new ArrayList<>();
        for (PlanningProblem.Node node : nodes) {
            long room = gibibytes * 92 / 100;
            for (int left = random.nextInt(20, 41); left > 0 && room > 0; left--) {
                int draw = random.nextInt(100);
                long size = Math.min(
                        Long.highestOneBit(room),
                        1L << IntStream.of(SIZES).filter(share -> share <= draw).count());
                room -= size;
                vms.add(vm(vms.size(), size, node));
            }
        }
        // VMs that are a third of the list apart are on different hosts.
        int third = vms.size() / 3;
        for (int first = 0; first < third; first += 20) {
            for (int i = first; i < 3 * third; i += third) {
                vms.set(i, new PlanningProblem.Vm(vms.get(i).spec(), vms.get(i).node(), "group" + first));
            }
        }
        return PlanningProblem.of(nodes, vms);
    }

    /** Returns a cluster whose first host must give up five VMs of 64 GiB, while each other has 32 to 40 GiB free. */
    public static PlanningProblem fragmented(int hosts, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<PlanningProblem.Node> nodes = nodes(hosts, 1, 384);
        List<PlanningProblem.Vm> vms = new ArrayList<>();
        IntStream.range(0, 5).forEach(i -> vms.add(vm(i, 64, nodes.get(0))));
        for (PlanningProblem.Node node : nodes.subList(1, hosts)) {
            long room = 384 - 32;
            while (room > 8) {
                long size = Math.min(Long.highestOneBit(room), 4L << random.nextInt(4));
                room -= size;
                vms.add(vm(vms.size(), size, node));
            }
        }
        return PlanningProblem.of(nodes, vms);
    }

    private static List<PlanningProblem.Node> nodes(int count, int evacuated, long gibibytes) {
        return IntStream.range(0, count)
                .mapToObj(i -> new PlanningProblem.Node(
                        new NodeId("node" + (i + 1)), gibibytes * GIB, 64, "rack" + (i / RACK + 1), i < evacuated))
                .toList();
    }

    private static PlanningProblem.Vm vm(int number, long gibibytes, PlanningProblem.Node node) {
        return PlanningProblem.Vm.of("vm" + number, gibibytes * GIB, (int) Math.max(1, gibibytes / 4), node.id(), "");
    }
}
