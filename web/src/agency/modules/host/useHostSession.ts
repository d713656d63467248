import { computed, reactive, ref, shallowRef } from 'vue'
import { useSessionStorage } from '@vueuse/core'
import { newKey } from '@/api/key'
import type { Problem } from '@/api/problem'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { sendCommand, type Screen } from './api'

export interface Exchange {
  id: string
  at: string
  area: string
  command: string
  screen: Screen
}

export interface HostSession {
  readonly pid: string
  readonly area: string
  // The office that each work area is signed in to.
  readonly offices: Record<string, string>
  // Kept in memory only, because it has passengers' names and documents.
  readonly transcript: Exchange[]
  readonly pending: boolean
  readonly problem: Problem | undefined
  // The command that got no answer.
  readonly unanswered: string | undefined
  send: (commands: string[]) => Promise<void>
  sendAgain: () => Promise<void>
  // Goes to a work area, and signs it in if need be.
  enter: (area?: string) => Promise<void>
}

export const workAreas = ['A', 'B', 'C', 'D', 'E']
const transcriptMax = 500

// One session per browser tab, which outlives a reload.
export function useHostSession(defaultOffice: string): HostSession {
  const pid = useSessionStorage('chepiao.agency.host', `WEB-${newKey().slice(0, 6).toUpperCase()}`)
  const area = ref('A')
  const offices = ref<Record<string, string>>({})
  const transcript = shallowRef<Exchange[]>([])
  const queue = shallowRef<{ command: string; key: string }[]>([])

  function follow(command: string, { code, data }: Screen): void {
    const areas = data['areas'] as { area: string; office: string; current: boolean }[] | undefined
    if (areas) {
      offices.value = Object.fromEntries(areas.map((each) => [each.area, each.office]))
      area.value = areas.find(({ current }) => current)?.area ?? area.value
    } else if (code === 'sign_in_first' || (code === 'ok' && /^(SI|SO|UC)\b/i.test(command))) {
      offices.value[area.value] = String(data['office'] ?? '')
    }
  }

  // One at a time, so that every screen is seen. As at the host, a refusal drops the rest.
  const { run, pending, problem } = useAsyncAction(async () => {
    for (let [next] = queue.value; next; [next] = queue.value) {
      const screen = await sendCommand(pid.value, next.command, next.key)
      follow(next.command, screen)
      const exchange = { id: next.key, at: new Date().toISOString(), area: area.value, command: next.command, screen }
      transcript.value = [...transcript.value, exchange].slice(-transcriptMax)
      queue.value = screen.code === 'ok' ? queue.value.slice(1) : []
    }
  })

  async function send(commands: string[]): Promise<void> {
    if (pending.value) return
    queue.value = commands.map((command) => ({ command, key: newKey() }))
    await run()
  }

  const session = reactive({
    pid,
    area,
    offices,
    transcript,
    pending,
    problem,
    unanswered: computed(() => (problem.value ? queue.value[0]?.command : undefined)),
    send,
    sendAgain: async () => void (await run()),
    async enter(wanted?: string) {
      await send([wanted ? `DA:${wanted}` : 'DA'])
      if (!problem.value && !offices.value[area.value]) await send([`SI:${defaultOffice}`])
    },
  })
  return session
}
