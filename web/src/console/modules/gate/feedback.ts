import type { Verdict } from './verdict'

interface Signal {
  wave: OscillatorType
  // Frequency in hertz and length in milliseconds of each tone. The device vibrates with them.
  tones: [number, number][]
}

const gapMs = 70
const signals = {
  admit: { wave: 'sine', tones: [[1320, 130]] },
  // Staff must look at the screen: a reduced fare, an extra, a test ticket, or no certain answer.
  look: { wave: 'triangle', tones: [[880, 110], [880, 110], [880, 110]] },
  refuse: { wave: 'square', tones: [[220, 300], [160, 450]] },
} satisfies Record<string, Signal>

let audio: AudioContext | undefined

function signalOf(verdict: Verdict): Signal {
  if (verdict.kind === 'refuse') return signals.refuse
  if (verdict.kind === 'party' && verdict.results) return verdict.results.every((each) => each.verdict?.kind === 'admit') ? signals.admit : signals.refuse
  if (verdict.kind !== 'admit') return signals.look
  const { passenger_type, proof, extras, test } = verdict.ticket
  return passenger_type === 'adult' && !proof && !extras && !test ? signals.admit : signals.look
}

// Browsers start audio only during a click or a key press, and a camera scan is neither.
export function unlockSound() {
  if ('AudioContext' in window) void (audio ??= new AudioContext()).resume()
}

export function signalVerdict(verdict: Verdict, withSound: boolean) {
  const { wave, tones } = signalOf(verdict)
  if (navigator.userActivation?.hasBeenActive !== false) navigator.vibrate?.(tones.flatMap(([, ms]) => [ms, gapMs]))
  if (!withSound || !audio) return
  const volume = new GainNode(audio, { gain: wave === 'square' ? 0.25 : 0.6 })
  volume.connect(audio.destination)
  let at = audio.currentTime
  for (const [frequency, ms] of tones) {
    const oscillator = new OscillatorNode(audio, { type: wave, frequency })
    oscillator.connect(volume)
    oscillator.start(at)
    oscillator.stop(at + ms / 1000)
    at += (ms + gapMs) / 1000
  }
}
