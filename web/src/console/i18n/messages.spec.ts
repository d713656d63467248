import { checkMessages } from '@/test-messages'
import { consoleMessages } from '.'

checkMessages(
  (language) => ({ c: consoleMessages(language) }),
  import.meta.glob<string>(['../**/*.{ts,vue}', '!../**/*.spec.ts'], { eager: true, query: '?raw', import: 'default' }),
)
