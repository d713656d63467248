import type { ConsoleModule } from './module'

export const modules = Object.values(import.meta.glob<ConsoleModule>('./modules/*/index.ts', { eager: true, import: 'default' }))
