@param String form
@param String name
<label class="failed-all"><input type="checkbox" form="${form}" data-select-all="${name}"> Select all on this page</label>
