#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

#include <thread>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

struct hashes_at_the_end {
  ~hashes_at_the_end() { *seen = sha256{}.update("abc").finish(); }
  digest256* seen;
};

// Whatever a thread or the process destroys last may still write a snapshot.
TEST(sha256, works_while_its_thread_ends) {
  auto seen = digest256{};
  std::thread{[&] {
    thread_local auto last = hashes_at_the_end{&seen};
    EXPECT_EQ(last.seen, &seen);
    static_cast<void>(sha256{}.update("first").finish());
  }}.join();
  EXPECT_EQ(to_hex(seen), "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
}

}  // namespace
}  // namespace chepiao
