// A capturing click handler for what appears under the pointer after a first click, such as a
// confirmation: the rest of a double click must not press it.
export function dropSecondClick(event: MouseEvent): void {
  if (event.detail < 2 || (event.target as Element).closest('input, textarea, select, label, summary')) return
  event.preventDefault()
  event.stopImmediatePropagation()
}
