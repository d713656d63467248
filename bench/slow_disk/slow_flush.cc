// LD_PRELOAD library that makes every fsync and fdatasync take at least 2 ms, as on a network disk.
// The real flush still happens.

#include <cerrno>
#include <chrono>
#include <thread>

#include <sys/syscall.h>
#include <unistd.h>

namespace {

constexpr auto kFlushTime = std::chrono::milliseconds{2};

int slow_flush(long call, int file) {
  auto const done_at = std::chrono::steady_clock::now() + kFlushTime;
  auto const result = static_cast<int>(::syscall(call, file));
  auto const error = errno;
  std::this_thread::sleep_until(done_at);
  errno = error;
  return result;
}

}  // namespace

extern "C" int fsync(int file) {
  return slow_flush(SYS_fsync, file);
}

extern "C" int fdatasync(int file) {
  return slow_flush(SYS_fdatasync, file);
}
