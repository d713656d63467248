<script setup lang="ts">
// A username with suggestions. A `lazy` one changes only when a name is picked, on Enter, or when it is left.
import { ref, useId, watch } from 'vue'
import { refDebounced } from '@vueuse/core'
import { useResource } from '@/console/composables/useResource'
import FormField from '@/console/ui/FormField.vue'
import { listMembers } from '../users/api'

const { lazy } = defineProps<{ error?: string; placeholder?: string; lazy?: boolean }>()
const user = defineModel<string>({ required: true })

const id = useId()
const typed = ref(user.value)
const query = refDebounced(typed, 200)
const cleaned = (text: string): string => text.normalize('NFKC').trim()
const found = useResource((signal) => listMembers({ q: cleaned(query.value), limit: 20 }, signal), { watch: query })
watch(user, (name) => name === cleaned(typed.value) || (typed.value = name))
watch(typed, (text) => lazy || (user.value = cleaned(text)))
</script>

<template>
  <div>
    <FormField
      v-model="typed" :label="$t('a.ui.user')" :error="error" :placeholder="placeholder" :list="id"
      autocomplete="off" autocapitalize="none" spellcheck="false" @change="user = cleaned(typed)"
    />
    <datalist :id="id">
      <option v-for="member in found.data?.members" :key="member.user" :value="member.user" />
    </datalist>
  </div>
</template>
