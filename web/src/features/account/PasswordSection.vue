<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { passwordOk } from './accountRules'
import OwnPasswordField from './OwnPasswordField.vue'

defineProps<{ username: string; phone?: string }>()

const open = ref(false)
const tried = ref(false)
const done = ref(false)
const form = reactive({ old: '', next: '' })

const { run: change, pending, problem } = useAsyncAction(async () => {
  tried.value = true
  if (!form.old || !passwordOk(form.next)) return
  await api.changePassword(form.old, form.next)
  Object.assign(form, { old: '', next: '' })
  tried.value = open.value = false
  done.value = true
})
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <h2 class="text-xl font-semibold">{{ $t('account.password') }}</h2>
      <UiButton v-if="!open" @click="open = true">{{ $t('profile.changePassword') }}</UiButton>
    </div>
    <UiNotice v-if="done && !open" tone="good">{{ $t('profile.passwordChanged') }}</UiNotice>
    <form v-if="open" class="space-y-4" novalidate @submit.prevent="change()">
      <input type="text" :value="username" autocomplete="username" hidden />
      <OwnPasswordField v-model="form.old" :phone="phone" :label="$t('profile.oldPassword')" />
      <UiTextField
        v-model="form.next"
        type="password"
        :label="$t('profile.newPassword')"
        :hint="$t('account.passwordHint')"
        :error="tried && !passwordOk(form.next) ? $t('account.passwordShort') : undefined"
        autocomplete="new-password"
        :maxlength="128"
      />
      <p class="text-sm text-muted">{{ $t('profile.othersEnd') }}</p>
      <UiProblem :problem="problem" />
      <UiButton type="submit" variant="primary" :pending="pending">{{ $t('profile.changePassword') }}</UiButton>
    </form>
  </section>
</template>
