@import dev.tidings.console.web.View
@import dev.tidings.operations.queue.Leftover
@param View view
@param String id
@param String service
@param Leftover leftover
!{var queue = leftover.queue(); var isWhole = leftover.isWholeQueue(); var verb = isWhole ? "Remove" : "Unbind";}
!{gg.jte.Content fields = @`@template.ui.hidden(name = "service", value = service)@template.ui.hidden(name = "queue", value = queue)`;}
@template.ui.card(id = id, title = queue, hint = (isWhole ? "A whole queue of " : "Bindings of a queue of ") + view.nameOf(service) + ".", actions = @`
    @if(isWhole)
        @template.ui.confirm(view = view, id = id + "-forget", action = "flow/leftovers/forget", button = "Forget", style = "small", title = "Forget " + queue + "?", content = @`<p>Do this if another service keeps the queue. It deletes only the records of ${view.nameOf(service)}, and changes neither the broker nor any message.</p>${fields}`)
    @endif
    @template.ui.confirm(view = view, id = id + "-end", action = isWhole ? "flow/leftovers/remove" : "flow/leftovers/unbind", button = verb, style = "small danger", whyRequired = leftover.mayHaveMessages(), title = verb + " " + queue + "?", content = @`
        <p>@if(isWhole)This deletes the queue and its dead letters.@else The queue then no longer gets ${leftover.types()}.@endif ${leftover.waiting()}</p>
        <p><label><input type="checkbox" name="discard" required="${leftover.mayHaveMessages()}"> Discard these messages. They never take effect.</label></p>
        ${fields}
    `)
`, content = @`
    <p>@if(leftover.bindings().isEmpty())It has no bindings.@else It still gets ${leftover.types()}.@endif</p>
    <p class="muted">${leftover.waiting()}</p>
`)
