import { computed, onScopeDispose, reactive, ref, watch } from 'vue'
import { useLocalStorage, useSpeechRecognition } from '@vueuse/core'
import { locale } from '@/i18n'

// On-device recognition, which few browsers have yet.
interface LocalRecognition {
  available?: (options: object) => Promise<string>
  install?: (options: object) => Promise<boolean>
}

// `downloadable`: the audio leaves the device unless a language pack is installed.
export type Processing = 'local' | 'downloadable' | 'remote'

export interface Voice {
  readonly isSupported: boolean
  readonly isListening: boolean
  // Set while the user has to be told where the audio goes.
  notice: Processing | undefined
  readonly isLocal: boolean
  // A message key.
  readonly failure: string | undefined
  toggle: () => Promise<void>
  accept: () => void
  install: () => Promise<void>
}

const failures: Record<string, string> = {
  'not-allowed': 'a.entry.voice.denied',
  'service-not-allowed': 'a.entry.voice.denied',
  'audio-capture': 'a.entry.voice.noMicrophone',
  'no-speech': 'a.entry.voice.noSpeech',
  network: 'a.entry.voice.network',
}

// Dictates one sentence. `onText` gets it as it grows.
export function useVoice(onText: (text: string, isFinal: boolean) => void): Voice {
  const lang = computed(() => (locale.value === 'zh' ? 'zh-CN' : 'en-US'))
  const speech = useSpeechRecognition({ lang, continuous: false })
  const browser = speech.recognition?.constructor as LocalRecognition | undefined
  const localOptions = (): object => ({ langs: [lang.value], processLocally: true })
  // Agreeing to recognition on the device is not agreeing to send audio away.
  const accepted = useLocalStorage<string>('chepiao.agency.voice', '')
  const notice = ref<Processing>()
  const isLocal = ref(false)

  async function processing(): Promise<Processing> {
    const state = await browser?.available?.(localOptions()).catch(() => undefined)
    if (state === 'available') return 'local'
    return state === 'downloadable' && browser?.install ? 'downloadable' : 'remote'
  }

  function listen(where: Processing): void {
    isLocal.value = where === 'local'
    if (speech.recognition && browser?.available) Object.assign(speech.recognition, { processLocally: isLocal.value })
    speech.error.value = undefined
    speech.start()
  }

  // VueUse's `result` would not change when a sentence is said twice.
  if (speech.recognition) {
    speech.recognition.onresult = ({ results, resultIndex }) => {
      const result = results[resultIndex]
      if (result?.[0]?.transcript) onText(result[0].transcript, result.isFinal)
    }
  }
  watch(speech.error, (error) => error && speech.stop())
  // VueUse's own stop needs a watcher that is gone by then, which would leave the microphone open.
  onScopeDispose(() => speech.recognition?.abort())

  const voice = reactive({
    isSupported: computed(() => speech.isSupported.value && window.isSecureContext),
    isListening: speech.isListening,
    notice,
    isLocal,
    failure: computed(() => {
      const error = speech.error.value
      const code = error && 'error' in error ? error.error : undefined
      return error && code !== 'aborted' ? (failures[code ?? ''] ?? 'a.entry.voice.failed') : undefined
    }),
    async toggle() {
      if (speech.isListening.value) return speech.stop()
      const where = await processing()
      if (accepted.value === 'remote' || accepted.value === where) listen(where)
      else notice.value = where
    },
    accept() {
      const where = notice.value === 'local' ? 'local' : 'remote'
      accepted.value = where
      notice.value = undefined
      listen(where)
    },
    async install() {
      const isInstalled = await browser?.install?.(localOptions()).catch(() => false)
      if (notice.value) notice.value = isInstalled ? 'local' : 'remote'
    },
  })
  return voice
}
