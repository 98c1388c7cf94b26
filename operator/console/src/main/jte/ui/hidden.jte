@param String name
@param Object value
@if(value != null)<input type="hidden" name="${name}" value="${value.toString()}">@endif
