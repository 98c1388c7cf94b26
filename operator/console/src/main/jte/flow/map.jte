@import dev.tidings.console.flow.FlowMap
@import dev.tidings.console.web.View
@param View view
@param FlowMap map
<%-- The tables below carry the same facts and links for keyboards and screen readers. --%>
<svg class="map" viewBox="-1 0 ${FlowMap.WIDTH + 2} ${map.height()}" aria-hidden="true">
  <g class="map-heads">
    <text x="1" y="12">Publishes</text>
    <text x="${FlowMap.QUEUE_X + 1}" y="12">Queue</text>
    <text x="${FlowMap.QUEUE_X + FlowMap.QUEUE_WIDTH - 12}" y="12" text-anchor="end">Waiting</text>
    <text x="${FlowMap.CONSUMER_X + 1}" y="12">Consumes</text>
  </g>
  @for(var node : map.publishers())@template.flow.node(node = node, x = 0, kind = "map-publisher")@endfor
  @for(var node : map.consumers())@template.flow.node(node = node, x = FlowMap.CONSUMER_X, kind = "map-consumer")@endfor
  @for(var box : map.queues())
    <a class="${box.name().isEmpty() ? "map-queue map-fold" : "map-queue"} ${box.tone().css()}" href="${box.href()}" tabindex="-1"><g transform="translate(${FlowMap.QUEUE_X} ${box.y()})">
      <title>${box.name().isEmpty() ? box.label() : box.name()}</title>
      <rect width="${FlowMap.QUEUE_WIDTH}" height="${box.height()}" rx="7"/>
      <text class="map-label" x="12" y="18.5">${box.label()}</text>
      <text class="${Character.isDigit(box.depth().charAt(0)) && !box.depth().equals("0") ? "map-depth" : "map-detail"}" x="${FlowMap.QUEUE_WIDTH - 12}" y="18.5" text-anchor="end">${box.depth()}</text>
      @if(!box.detail().isEmpty())<text class="map-facts" x="12" y="36">${box.detail()}</text>@endif
    </g></a>
  @endfor
</svg>
