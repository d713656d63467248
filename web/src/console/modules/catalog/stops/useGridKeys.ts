import { nextTick, type Ref } from 'vue'
import { blankRow, isBlankRow, textColumns, type StopRow, type TextColumn } from './rows'

// Movement in the stop grid, and the changes to its order of rows.
export function useGridKeys(root: Readonly<Ref<HTMLElement | null>>, rows: Ref<StopRow[]>) {
  function cellOf({ target }: Event): { row: number; column: TextColumn } | undefined {
    const { row, column } = (target as HTMLElement).dataset
    return column ? { row: Number(row), column: column as TextColumn } : undefined
  }

  async function focus(row: number, column: TextColumn) {
    await nextTick()
    const input = root.value?.querySelector<HTMLInputElement>(`[data-row="${row}"][data-column="${column}"]`)
    input?.focus()
    input?.select()
  }

  function insert(index: number) {
    rows.value = [...rows.value.slice(0, index), blankRow(), ...rows.value.slice(index)]
    return focus(index, 'station')
  }

  function remove(index: number, column: TextColumn = 'station') {
    const left = rows.value.filter((_, at) => at !== index)
    rows.value = left.length > 0 ? left : [blankRow()]
    return focus(Math.max(0, Math.min(index, left.length - 1)), column)
  }

  function move(index: number, step: number, column: TextColumn = 'station') {
    const [row, other] = [rows.value[index], rows.value[index + step]]
    if (!row || !other) return undefined
    rows.value = rows.value.map((each) => (each.id === row.id ? other : each.id === other.id ? row : each))
    return focus(index + step, column)
  }

  function actionFor(event: KeyboardEvent, { row, column }: { row: number; column: TextColumn }): (() => unknown) | undefined {
    const { selectionStart, selectionEnd, value } = event.target as HTMLInputElement
    const [left, right] = [-1, 1].map((step) => textColumns[textColumns.indexOf(column) + step])
    const step = event.key === 'ArrowUp' ? -1 : event.key === 'ArrowDown' ? 1 : 0
    if (event.altKey) {
      if (step) return () => move(row, step, column)
      if (event.key === 'Enter') return () => insert(row + 1)
      return event.key === 'Delete' || event.key === 'Backspace' ? () => remove(row, column) : undefined
    }
    if (event.ctrlKey || event.metaKey || event.shiftKey) return undefined
    if (step) return () => focus(row + step, column)
    if (event.key === 'ArrowLeft' && left && selectionStart === 0) return () => focus(row, left)
    if (event.key === 'ArrowRight' && right && selectionEnd === value.length) return () => focus(row, right)
    if (event.key !== 'Enter') return undefined
    if (right) return () => focus(row, right)
    const last = rows.value.at(-1)
    return () => (row === rows.value.length - 1 && last && !isBlankRow(last) ? insert(row + 1) : focus(row + 1, 'station'))
  }

  function press(event: KeyboardEvent) {
    const at = cellOf(event)
    // While an input method composes, Enter and the arrows are its own.
    const action = at && !event.isComposing ? actionFor(event, at) : undefined
    if (!action) return
    event.preventDefault()
    void action()
  }

  return { cellOf, focus, insert, remove, move, press }
}
