import { useI18n } from 'vue-i18n'
import { isTakeoverProblem, type Problem } from '@/api/problem'
import { reasonText } from '@/i18n/serverTexts'

// What a problem says in the chosen language: the API's own text, or ours where it had none.
export function useProblemText() {
  const { t, te } = useI18n()
  return (problem: Problem) => {
    const { code, text, field, timeout } = problem
    if (timeout) return t(timeout === 'read' ? 'problem.timeout' : 'problem.timeoutOfWrite')
    // The API states the rule; for a refund or a change the page also says what to do.
    if (code === 'child_alone' && field === 'ticket_ids') return t('problem.childLeftBehind')
    // A watch job that matches no train: the field says which criterion is in the way.
    if (code === 'not_served' && field && te(`watch.noMatch.${field}`)) return t(`watch.noMatch.${field}`)
    // The API's texts about a takeover are for programmers.
    if (text && !isTakeoverProblem(problem)) return reasonText(text, code)
    const key = `problem.${code}`
    return te(key) ? t(key) : t('problem.unexpected_answer')
  }
}
