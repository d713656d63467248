import { createGlobalState, useLocalStorage } from '@vueuse/core'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { saveFile } from '@/features/order/saveFile'
import { locale } from '@/i18n'

export type Paper = 'a4' | 'roll'

// These belong to the workplace, so they are kept in the browser.
export const usePrintSettings = createGlobalState(() => ({
  paper: useLocalStorage<Paper>('chepiao.counter.paper', 'a4'),
  autoPrint: useLocalStorage('chepiao.counter.autoPrint', true),
}))

let frame: HTMLIFrameElement | undefined

// Opens the print dialog. A browser without a PDF viewer, as on most phones, saves the file instead.
function printPdf(pdf: Blob, name: string) {
  if (!navigator.pdfViewerEnabled) return saveFile(pdf, name)
  // There is no event for the end of printing, so a frame lives until the next one.
  if (frame) URL.revokeObjectURL(frame.src)
  frame?.remove()
  const own = (frame = Object.assign(document.createElement('iframe'), { hidden: true, title: name, src: URL.createObjectURL(pdf) }))
  own.addEventListener('load', () => {
    try {
      own.contentWindow?.print()
    } catch {
      saveFile(pdf, name) // the browser's viewer does not let the page start printing
    }
  })
  document.body.append(own)
}

// Prints the PDF that `load` gets for the chosen paper and language.
export function usePrinter(name: () => string, load: (query: { paper: Paper; lang: string }) => Promise<Blob>) {
  const { paper } = usePrintSettings()
  const { run: print, pending, problem } = useAsyncAction(async () => printPdf(await load({ paper: paper.value, lang: locale.value }), `${name()}.pdf`))
  return { print, pending, problem }
}
