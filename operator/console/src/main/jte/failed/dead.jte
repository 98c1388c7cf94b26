@import dev.tidings.console.failed.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.failed.*
@param View view
@param DeadLettersPage model
@template.layout(view = view, title = "Failed messages", content = @`
  @template.failed.top(view = view, current = "failed", lead = "Dead letters have had their last attempt. They wait for you: replay, edit or discard them.", fields = Filters.OF_LETTERS, outages = model.outages())
  @if(model.services().isEmpty())
    @template.failed.nothing(title = "No dead letters", outages = model.outages(), isFiltered = Filters.isActive(view, Filters.OF_LETTERS), content = @`A message appears here when its last attempt has failed, or when a service cannot read it.`)
  @endif
  @for(var service : model.services())
    @if(service.causes().unreadFrom() != null)
      @template.ui.notice(tone = Tone.WARNING, content = @`
        <strong>${view.nameOf(service.name())} has more than ${Formats.number(Causes.NEWEST)} dead letters, so causes may be missing.</strong>
        This page read the newest ${Formats.number(Causes.NEWEST)}, the oldest, and some of each queue. <code>tidings dlq list --group</code> counts all of them.
      `)
    @endif
    @if(service.causes().isCut())
      @template.ui.notice(tone = Tone.WARNING, content = @`${view.nameOf(service.name())} has more causes than these ${service.causes().list().size()}. Choose a queue to see the others.`)
    @endif
  @endfor
  !{var rows = model.rows();}
  @if(!rows.isEmpty())
    @template.ui.card(id = "causes", title = "By cause", hint = model.count() + " in " + Formats.plural(rows.size(), "group") + ", latest failure first", content = @`
      @template.ui.table(label = "Causes", head = @`<th>Cause</th><th>Message</th><th class="number">Count</th><th>Failed</th>@if(view.mayOperate())<th><span class="unseen">Actions</span></th>@endif`, content = @`
        @for(var row : rows)
          !{var cause = row.cause();}
          <tr>
            <th scope="row" class="failed-cause">
              <a href="${model.lettersOf(row)}" title="${cause.exception()}">${Words.cause(cause.reason(), cause.exception())}</a>
              @if(cause.exception() != null) @template.ui.badge(tone = Tone.NEUTRAL, text = cause.reason())@endif
              <span class="sub clamp">${cause.text()}</span>
            </th>
            <td class="wrap">${Words.type(cause.type())}<span class="sub">@template.ui.service(view = view, name = row.service().name()) · @template.failed.dotted(text = cause.queue())</span></td>
            <td class="number failed-count">${Words.count(cause.count(), cause.isExact())}</td>
            <td class="nowrap">@template.ui.time(view = view, at = cause.newest())@if(cause.count() > 1)<span class="sub">oldest @template.ui.time(view = view, at = cause.oldest())</span>@endif</td>
            @if(view.mayOperate())
              <td class="end"><div class="actions">
                @if(!cause.isMixed())
                  <a class="button small" href="${model.job("replay", row)}">Replay all</a>
                  <a class="button small quiet" href="${model.job("discard", row)}">Discard all</a>
                @else
                  <a class="button small" href="${model.lettersOf(row)}">Show each text</a>
                @endif
              </div></td>
            @endif
          </tr>
        @endfor
      `)
    `)
  @endif
  @for(var service : model.services())
    @template.failed.letters(view = view, page = model, service = service)
  @endfor
`)
