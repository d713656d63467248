import type { Task } from '../../shared/tasks'

// A task knows the name of its last terminal only; earlier ones go by their number.
export const terminalOf = (task: Task, id: string): string => (id === task.terminal_id && task.terminal_name) || `#${id}`
