import { checkMessages } from '@/test-messages'
import { agencyMessages } from '.'

checkMessages(agencyMessages, import.meta.glob<string>(['../**/*.{ts,vue}', '!../**/*.spec.ts'], { eager: true, query: '?raw', import: 'default' }))
