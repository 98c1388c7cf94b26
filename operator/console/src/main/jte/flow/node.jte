@import dev.tidings.console.flow.FlowMap
@param FlowMap.Node node
@param int x
@param String kind
<g class="map-node ${kind} hue-${node.hue()}${node.name().isEmpty() ? " map-outside" : ""}" data-service="${node.name()}">
  @for(var edge : node.edges())<path class="map-edge" d="${edge}"/>@endfor
  <a href="${node.href()}" tabindex="-1"><g transform="translate(${x} ${node.y()})">
    <title>${node.title()}</title>
    <rect width="${FlowMap.NODE_WIDTH}" height="${FlowMap.NODE_HEIGHT}" rx="9"/>
    <circle cx="16" cy="17" r="4"/>
    <text class="map-name" x="28" y="21">${node.label()}</text>
    <text class="map-detail" x="28" y="38">${node.detail()}</text>
  </g></a>
</g>
