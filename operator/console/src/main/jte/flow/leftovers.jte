@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import dev.tidings.operations.queue.Leftover
@import dev.tidings.operations.services.Answers
@import java.util.List
@param View view
@param Answers<List<Leftover>> model
@template.layout(view = view, title = "Leftovers", content = @`
    @template.ui.head(title = "Leftovers", parent = "Flow", parentHref = "flow", lead = "No running version wants these bindings and queues. Remove them when no rollback needs them.")
    @template.ui.outages(view = view, outages = model.outages())
    !{int number = 0;}
    @for(var answer : model.answers())
        @for(var each : answer.value())
            @template.flow.leftover(view = view, id = "leftover-" + ++number, service = answer.service().name(), leftover = each)
        @endfor
    @endfor
    @if(number == 0 && model.outages().isEmpty())
        @template.ui.empty(title = "Nothing is left over", tone = Tone.OK, content = @`A binding or a queue appears here when the last instance with its handler has gone.`)
    @endif
`)
