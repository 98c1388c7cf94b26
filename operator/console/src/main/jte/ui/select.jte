@import java.util.List
@import java.util.function.UnaryOperator
@param String name
@param String label
@param String value = ""
@param List<String> options
@param UnaryOperator<String> naming = java.util.function.UnaryOperator.identity()
@param String any = "All"
<label class="field"><span>${label}</span><select name="${name}">
  @if(any != null)<option value="">${any}</option>@endif
  @if(value != null && !value.isEmpty() && !options.contains(value))<option value="${value}" selected>${value}</option>@endif
  @for(var option : options)<option value="${option}" selected="${option.equals(value)}">${naming.apply(option)}</option>@endfor
</select></label>
