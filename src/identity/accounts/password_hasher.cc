#include "identity/accounts/password_hasher.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <new>
#include <stdexcept>
#include <string>

#include <argon2.h>
#include <sys/mman.h>

#include "identity/accounts/spare_core.h"
#include "platform/base/check.h"
#include "platform/crypto/hash.h"

namespace chepiao {
namespace {

// argon2 takes pointers to non-const but writes only to `out`, as long as no clearing flag is set.
template <typename Byte>
std::uint8_t* raw(Byte const* bytes) {
  return const_cast<std::uint8_t*>(reinterpret_cast<std::uint8_t const*>(bytes));
}

// Less than this is done before another thread has begun.
constexpr auto kWorthASpareCoreKib = 1024U;
// Nobody waits longer for cores to become idle.
constexpr auto kPatience = std::chrono::milliseconds{500};

// Memory that is there from the start: who computes in it needs neither the allocator nor the
// kernel, whose locks others wait for.
class ready_pages {
 public:
  explicit ready_pages(std::size_t size)
      : size_{size},
        begin_{::mmap(nullptr,
                      size,
                      PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE,
                      -1,
                      0)} {
    if (begin_ == MAP_FAILED) {
      throw std::bad_alloc{};
    }
  }
  ~ready_pages() { ::munmap(begin_, size_); }
  ready_pages(ready_pages const&) = delete;
  ready_pages& operator=(ready_pages const&) = delete;

  std::size_t size() const { return size_; }
  std::uint8_t* begin() const { return static_cast<std::uint8_t*>(begin_); }

 private:
  std::size_t size_;
  void* begin_;
};

// argon2 asks for its memory without saying for whom.
thread_local ready_pages const* pages_of_this_thread = nullptr;

int take_pages(std::uint8_t** memory, std::size_t size) {
  CHECK(size <= pages_of_this_thread->size());
  *memory = pages_of_this_thread->begin();
  return ARGON2_OK;
}

void give_pages_back(std::uint8_t*, std::size_t) {}

// Asking the kernel for them each time takes a sixth of the hash. They are kept by the thread that
// asks, unless a hash that it no longer waits for still uses them.
std::shared_ptr<ready_pages const> pages_for(std::uint32_t memory_kib) {
  thread_local auto kept = std::shared_ptr<ready_pages const>{};
  auto const size = std::size_t{std::max(memory_kib, std::uint32_t{ARGON2_MIN_MEMORY})} * 1024;
  if (kept == nullptr || kept.use_count() > 1 || kept->size() < size) {
    kept = std::make_shared<ready_pages const>(size);
  }
  return kept;
}

// One hash with all that it needs, so that whoever asked for it need not wait for it.
class derivation {
 public:
  derivation(std::string_view password, secret_key const& key, password_hash const& wanted)
      : password_{password}, key_{key}, made_{wanted}, pages_{pages_for(wanted.memory_kib)} {}

  void run() {
    auto job = argon2_context{
        .out = raw(made_.value.data()),
        .outlen = static_cast<std::uint32_t>(made_.value.size()),
        .pwd = raw(password_.data()),
        .pwdlen = static_cast<std::uint32_t>(password_.size()),
        .salt = raw(made_.salt.data()),
        .saltlen = static_cast<std::uint32_t>(made_.salt.size()),
        .secret = raw(key_.data()),
        .secretlen = static_cast<std::uint32_t>(key_.size()),
        .ad = nullptr,
        .adlen = 0,
        .t_cost = made_.passes,
        .m_cost = made_.memory_kib,
        .lanes = 1,
        .threads = 1,
        .version = ARGON2_VERSION_13,
        .allocate_cbk = take_pages,
        .free_cbk = give_pages_back,
        .flags = ARGON2_DEFAULT_FLAGS,
    };
    pages_of_this_thread = pages_.get();
    CHECK(argon2_ctx(&job, Argon2_id) == ARGON2_OK);
  }
  digest256 const& value() const { return made_.value; }

 private:
  std::string const password_;
  secret_key const key_;
  password_hash made_;
  std::shared_ptr<ready_pages const> const pages_;
};

}  // namespace

password_hasher::password_hasher(secret_key const& key, cost c, rng& random)
    : key_{key}, cost_{c}, random_{random} {
  if (c.memory_kib < ARGON2_MIN_MEMORY || c.passes < ARGON2_MIN_TIME) {
    throw std::invalid_argument{"password hashing needs at least 8 KiB and one pass"};
  }
}

password_hash password_hasher::hash(std::string_view password) const {
  auto made = password_hash{
      .salt = {}, .value = {}, .memory_kib = cost_.memory_kib, .passes = cost_.passes};
  random_.fill(made.salt);
  derive(password, made);
  return made;
}

password_hash password_hasher::of_nothing() const {
  auto made = password_hash{
      .salt = {}, .value = {}, .memory_kib = cost_.memory_kib, .passes = cost_.passes};
  random_.fill(made.salt);
  random_.fill(made.value);
  return made;
}

bool password_hasher::matches(std::string_view password, password_hash const& stored) const {
  auto again = stored;
  derive(password, again);
  return equal_in_constant_time(again.value, stored.value);
}

void password_hasher::work_for_nothing(std::string_view password) const {
  auto discarded = password_hash{
      .salt = {}, .value = {}, .memory_kib = cost_.memory_kib, .passes = cost_.passes};
  derive(password, discarded);
}

void password_hasher::derive(std::string_view password, password_hash& made) const {
  auto asked = std::make_shared<derivation>(password, key_, made);
  if (made.memory_kib < kWorthASpareCoreKib) {
    asked->run();
  } else {
    thread_local auto spare = spare_core{};
    if (!spare.run([asked] { asked->run(); }, kPatience)) {
      asked = std::make_shared<derivation>(password, key_, made);
      asked->run();
    }
  }
  made.value = asked->value();
}

}  // namespace chepiao
