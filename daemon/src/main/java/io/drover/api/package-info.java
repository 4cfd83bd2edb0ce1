/**
 * The external interface: gRPC services, HTTP pages, JSON and events.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>How much memory can queries take? {@link Turns} limits the answers being built,
 *       {@link io.drover.api.access.UnreadAnswers UnreadAnswers} those being sent, and {@code engine.history.ShiftIndex}
 *       the uptime history.
 *   <li>What is known without a coordinator? {@link SurvivorStatus} tells it, and {@code SurvivorEvents} logs it.
 *   <li>Which calls are refused before they are read? {@link StrictRequests} refuses unknown fields, {@link HostServer}
 *       notices from other hosts, and {@link ReportServer} reports that this agent is too old for.
 *   <li>Does a confirmed preview still hold? {@link ConfirmedPreviews}. What does a retry get? {@link FirstAnswers}.
 *   <li>Which call becomes which request? {@link ClusterServiceServer}, which also pauses and cancels a rolling update.
 *   <li>Does a VM move live, or in the way that the operator permits otherwise? {@link VmMoves} asks the hosts first.
 *   <li>In which steps is a VM added? {@link VmAdoption}, and {@link RoleAdoptionRunner} for a Windows role.
 *   <li>How is a request about several VMs carried out? {@link VmWishes} splits it, and {@link WishRun} submits the
 *       parts.
 *   <li>When is a follower turned away? {@link PacedStream} drops one that does not read, and
 *       {@link io.drover.api.events.EventJournal} limits their number.
 * </ul>
 */
@NullMarked
package io.drover.api;

import org.jspecify.annotations.NullMarked;
