// A simulated speech recogniser, for context.addInitScript. A story drives it through `window.speech`.
export function simulateRecogniser() {
  const speech = { starts: [], availability: 'unavailable', isDenied: false }
  class Recogniser {
    static available = async () => speech.availability
    start() {
      speech.starts.push({ lang: this.lang, processLocally: this.processLocally })
      if (speech.isDenied) return void setTimeout(() => (this.onerror({ error: 'not-allowed' }), this.onend()))
      speech.say = (transcript) => {
        for (const isFinal of [false, true]) this.onresult({ resultIndex: 0, results: [Object.assign([{ transcript }], { isFinal })] })
        this.onend()
      }
      this.onstart()
    }
    stop() {
      this.onend()
    }
    abort() {
      this.onend()
    }
  }
  Object.assign(window, { speech, SpeechRecognition: Recogniser })
}

export function removeRecogniser() {
  delete window.SpeechRecognition
  delete window.webkitSpeechRecognition
}
