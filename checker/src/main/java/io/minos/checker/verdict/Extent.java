package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How many acknowledged requests of one kind are lost.
 *
 * @param operation their name, such as {@code send}
 * @param complete whether the count is exact; otherwise it is a lower bound
 * @param fault the id of the fault during which most were acknowledged, or else of the first that followed them all;
 *     null if there is neither
 * @param node the node that acknowledged most of them during that fault; null if there is none
 * @param duringFault how many that node acknowledged during that fault
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Extent(
        String operation,
        long lost,
        long acknowledged,
        boolean complete,
        @Nullable String fault,
        @Nullable String node,
        long duringFault) {}
