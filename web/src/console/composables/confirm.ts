import { shallowRef } from 'vue'

export interface Confirmation {
  heading: string
  text?: string
  // The text of the confirming button.
  action: string
  danger?: boolean
  // Runs when the user confirms. If it throws, the dialog stays open and shows the error.
  run?: () => Promise<unknown>
}

export const openConfirmation = shallowRef<Confirmation & { finish: (confirmed: boolean) => void }>()

// Asks before an action. True once the user has confirmed and `run` has succeeded.
export function confirmAction(confirmation: Confirmation): Promise<boolean> {
  openConfirmation.value?.finish(false)
  return new Promise((resolve) => {
    const finish = (confirmed: boolean) => {
      if (openConfirmation.value?.finish === finish) openConfirmation.value = undefined
      resolve(confirmed)
    }
    openConfirmation.value = { ...confirmation, finish }
  })
}
