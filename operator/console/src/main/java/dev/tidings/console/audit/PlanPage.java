package dev.tidings.console.audit;

import java.util.List;

/**
 * The plan of a repair or a seek.
 *
 * @param to empty for a repair, and before a person has chosen a time
 * @param plan empty without a time, or if there is a refusal
 * @param refusal empty if the change is possible
 */
public record PlanPage(String service, String queue, String to, boolean again, List<String> plan, String refusal) {}
