import { ref } from 'vue'

// Text that the global search hands to the order list, which takes it at once. It may name a person,
// so it must not travel in the URL or the history.
export const handedOverSearch = ref('')
