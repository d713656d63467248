// Presses a key on the focused element. Browsers give a scripted key no default action, so those that a sale needs are
// here. Submitting a form and pressing its buttons are left out: that is how money is confirmed.

function edit(field: HTMLInputElement, key: string): boolean {
  const { selectionStart: start, selectionEnd: end } = field
  if (start === null || end === null || field.readOnly) return false
  if (key === 'Backspace') field.setRangeText('', start === end ? [...field.value.slice(0, start)].slice(0, -1).join('').length : start, end, 'end')
  else if ([...key].length === 1) field.setRangeText(key, start, end, 'end')
  else return false
  field.dispatchEvent(new Event('input', { bubbles: true }))
  return true
}

function moveInGroup(radio: HTMLInputElement, key: string): boolean {
  if (!key.startsWith('Arrow')) return false
  const group = [...document.querySelectorAll<HTMLInputElement>('[type=radio]:enabled')].filter(({ name }) => name === radio.name)
  const next = group.at((group.indexOf(radio) + (key === 'ArrowDown' || key === 'ArrowRight' ? 1 : -1)) % group.length)
  next?.focus()
  next?.click()
  return true
}

// False if the key could not be applied.
export function replayKey(key: string): boolean {
  const target = document.activeElement
  if (!(target instanceof HTMLElement)) return false
  if (!target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))) return true
  if (target instanceof HTMLInputElement) return target.type === 'radio' ? moveInGroup(target, key) : edit(target, key)
  const picksSeat = target.matches('[data-seat]') && (key === 'Enter' || key === ' ')
  if (picksSeat) target.click()
  return picksSeat
}
