package dev.tidings.shop.order;

import dev.tidings.TidingsException;
import dev.tidings.shop.service.ProblemException;
import dev.tidings.shop.service.ProblemResponses;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** HTTP API for orders. */
@RestController
@RequestMapping(path = "/orders", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "orders")
class OrderController {

    private static final Logger log = LoggerFactory.getLogger(OrderController.class);
    private static final Pattern KEY = Pattern.compile("[!-~]{1,100}");

    private static final int LONGEST_PAGE = 100;

    private final OrderDesk desk;
    private final CustomerOrders customerOrders;

    OrderController(OrderDesk desk, CustomerOrders customerOrders) {
        this.desk = desk;
        this.customerOrders = customerOrders;
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @Operation(operationId = "placeOrder", summary = "Places an order; its address shows the result later")
    @ApiResponse(responseCode = "202", description = "Accepted; Location names the order", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "413", ref = ProblemResponses.PROBLEM)
    @ApiResponse(responseCode = "415", ref = ProblemResponses.PROBLEM)
    @ApiResponse(responseCode = "422", ref = ProblemResponses.PROBLEM)
    @ProblemResponses
    ResponseEntity<AcceptedOrder> place(
            @Parameter(description = "Makes a repeated request safe: 1 to 100 visible ASCII characters")
                    @RequestHeader(name = "Idempotency-Key", required = false)
                    @Nullable
                    String key,
            @Valid @RequestBody OrderRequest request) {
        if (key != null && !KEY.matcher(key).matches())
            throw ProblemException.invalid("Idempotency-Key", "must be 1 to 100 visible ASCII characters");
        var products = new HashSet<String>();
        for (var line : request.lines())
            if (!products.add(line.productId()))
                throw ProblemException.invalid("lines", "name the product " + line.productId() + " twice");
        var id = desk.place(request, key);
        try {
            return accepted(id).body(AcceptedOrder.of(desk.history(id)));
        } catch (TidingsException e) { // the order is committed: after an error, the client would place it again
            log.warn("accepted order not read back: order={} reason={}", id, e.getMessage());
            return accepted(id).build();
        }
    }

    @GetMapping
    @Operation(
            operationId = "listOrders",
            summary = "The orders of a customer, newest first, page by page. A new order appears after a moment")
    @ApiResponse(responseCode = "200", description = "One page", useReturnTypeSchema = true)
    @ProblemResponses
    Page orders(
            @RequestParam(name = "customer") UUID customer,
            @RequestParam(name = "limit", defaultValue = "20") int limit,
            @RequestParam(name = "after", required = false) @Nullable UUID after) {
        if (limit < 1 || limit > LONGEST_PAGE) throw ProblemException.invalid("limit", "must be 1 to " + LONGEST_PAGE);
        if (after != null && !customerOrders.isOf(customer, after))
            throw ProblemException.invalid("after", "must be an order of this customer");
        // One extra row shows whether there is a next page.
        var found = customerOrders.page(customer, after, limit + 1);
        if (found.size() <= limit) return new Page(found, null);
        var page = found.subList(0, limit);
        return new Page(
                page,
                URI.create("/orders?customer=" + customer + "&limit=" + limit + "&after="
                        + page.getLast().id()));
    }

    @GetMapping("/{id}")
    @Operation(operationId = "getOrder", summary = "One order and its state")
    @ApiResponse(responseCode = "200", description = "The order", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "404", ref = ProblemResponses.PROBLEM)
    @ProblemResponses
    OrderView order(@PathVariable("id") UUID id) {
        return desk.view(id);
    }

    @GetMapping("/{id}/history")
    @Operation(operationId = "getOrderHistory", summary = "The events of an order, oldest first")
    @ApiResponse(responseCode = "200", description = "The events", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "404", ref = ProblemResponses.PROBLEM)
    @ProblemResponses
    OrderHistory history(@PathVariable("id") UUID id) {
        return desk.history(id);
    }

    @PostMapping("/{id}/cancellation")
    @Operation(operationId = "cancelOrder", summary = "Cancels an order if it is not too late")
    @ApiResponse(responseCode = "202", description = "Requested; the order's state shows whether it was in time")
    @ApiResponse(responseCode = "404", ref = ProblemResponses.PROBLEM)
    @ApiResponse(responseCode = "409", ref = ProblemResponses.PROBLEM)
    @ProblemResponses
    ResponseEntity<Void> cancel(@PathVariable("id") UUID id) {
        desk.cancel(id);
        return accepted(id).build();
    }

    @PostMapping(path = "/{id}/review", consumes = MediaType.APPLICATION_JSON_VALUE)
    @Operation(operationId = "reviewOrder", summary = "Approves or declines a large order that waits for its review")
    @ApiResponse(responseCode = "202", description = "Published; the order's state shows whether it was in time")
    @ApiResponse(responseCode = "404", ref = ProblemResponses.PROBLEM)
    @ApiResponse(responseCode = "409", ref = ProblemResponses.PROBLEM)
    @ApiResponse(responseCode = "413", ref = ProblemResponses.PROBLEM)
    @ApiResponse(responseCode = "415", ref = ProblemResponses.PROBLEM)
    @ProblemResponses
    ResponseEntity<Void> review(@PathVariable("id") UUID id, @Valid @RequestBody ReviewRequest request) {
        desk.review(id, request.approved());
        return accepted(id).build();
    }

    private static ResponseEntity.BodyBuilder accepted(UUID order) {
        return ResponseEntity.accepted().location(URI.create("/orders/" + order));
    }

    /** @param next URL of the next page; null on the last page */
    record Page(
            List<CustomerOrders.ListedOrder> orders,
            @Nullable URI next) {}
}
