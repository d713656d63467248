import { reactive } from 'vue'

const steps: Record<string, [number, number]> = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] }

// Makes a grid of buttons one tab stop, with the arrow keys moving inside it. Rows and columns count from 0.
export function useGridKeys(size: () => { rows: number; columns: number }) {
  const active = reactive({ row: 0, column: 0 })

  function cell(row: number, column: number) {
    const { rows, columns } = size()
    const isActive = row === Math.min(active.row, rows - 1) && column === Math.min(active.column, columns - 1)
    return { 'data-cell': `${row},${column}`, tabindex: isActive ? 0 : -1, onFocus: () => Object.assign(active, { row, column }) }
  }

  function onKeydown(event: KeyboardEvent) {
    const step = steps[event.key]
    if (!step || !(event.target as HTMLElement).dataset['cell']) return
    event.preventDefault()
    ;(event.currentTarget as HTMLElement).querySelector<HTMLElement>(`[data-cell="${active.row + step[0]},${active.column + step[1]}"]`)?.focus()
  }

  return { cell, onKeydown }
}
