@import dev.tidings.console.sagas.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.saga.SagaRequests
@import dev.tidings.saga.SagaRequest
@param View view
@param SagaPage model
!{var saga = model.saga(); var offers = SagaRequests.offers(saga);}
@if(!offers.isEmpty())
  @template.ui.card(title = view.mayOperate() ? "What you can do" : "What an operator can do", id = "requests", content = @`
    @for(var offer : offers)
      !{var button = SagaWords.button(offer.request()); var style = offer.request() == SagaRequest.RESUME ? "primary" : offer.request() == SagaRequest.RETRY ? "" : "danger";}
      <div class="saga-offer" id="offer-${offer.verb()}">
        @if(!view.mayOperate())<strong>${button}</strong>@endif
        @template.ui.confirm(view = view, id = offer.verb(), action = model.address() + "/" + offer.verb(), button = button, style = style,
          title = button + ": " + saga.name() + " " + saga.key(), whyRequired = true, content = @`
          <p>${offer.effect()}</p>
          @if(offer.request() == SagaRequest.SKIP)<p>Skip only after you have checked, or done by hand, what the step stands for. You cannot take it back.</p>@endif
          @if(saga.pending() != null)<p>This replaces the pending request to ${SagaRequests.verb(saga.pending().request())}.</p>@endif
          @template.ui.hidden(name = "stamp", value = model.report().stamp())
        `)
        <p>${offer.effect()}</p>
      </div>
    @endfor
  `)
@endif
