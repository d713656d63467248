#include "cli/agent/script_process.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <system_error>

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "platform/base/steady_wall_clock.h"

namespace chepiao::agent {
namespace {

constexpr auto kLineMax = std::size_t{4} << 20;
constexpr auto kPollEvery = milliseconds{250};

struct pipe_ends {
  int read = -1;
  int write = -1;
};

pipe_ends new_pipe() {
  auto ends = std::array<int, 2>{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    throw std::system_error{errno, std::generic_category(), "pipe"};
  }
  return {.read = ends[0], .write = ends[1]};
}

// In a group of its own, so that Ctrl-C does not end it in the middle of a command; and with the
// signals that this program keeps for itself.
int spawn(std::vector<std::string> const& command, int in, int out, pid_t& pid) {
  auto words = std::vector<char*>{};
  for (auto const& each : command) {
    words.push_back(const_cast<char*>(each.c_str()));
  }
  words.push_back(nullptr);
  auto files = posix_spawn_file_actions_t{};
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, in, STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&files, out, STDOUT_FILENO);
  auto how = posix_spawnattr_t{};
  ::posix_spawnattr_init(&how);
  auto none = sigset_t{};
  auto ordinary = sigset_t{};
  ::sigemptyset(&none);
  ::sigemptyset(&ordinary);
  ::sigaddset(&ordinary, SIGPIPE);
  ::posix_spawnattr_setsigmask(&how, &none);
  ::posix_spawnattr_setsigdefault(&how, &ordinary);
  ::posix_spawnattr_setpgroup(&how, 0);
  ::posix_spawnattr_setflags(
      &how, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETPGROUP);
  auto const failed = ::posix_spawnp(&pid, words[0], &files, &how, words.data(), environ);
  ::posix_spawnattr_destroy(&how);
  ::posix_spawn_file_actions_destroy(&files);
  return failed;
}

bool is_ready(int file, short event, milliseconds patience) {
  auto what = pollfd{.fd = file, .events = event, .revents = 0};
  return ::poll(&what, 1, static_cast<int>(patience.count())) > 0;
}

}  // namespace

script_process::script_process(std::vector<std::string> const& command) {
  std::signal(SIGPIPE, SIG_IGN);  // a pipe has no MSG_NOSIGNAL
  auto const to = new_pipe();
  auto const from = new_pipe();
  auto const failed = spawn(command, to.read, from.write, pid_);
  ::close(to.read);
  ::close(from.write);
  in_ = to.write;
  out_ = from.read;
  ::fcntl(in_, F_SETFL, O_NONBLOCK);
  ::fcntl(out_, F_SETFL, O_NONBLOCK);
  if (failed != 0) {
    ::close(in_);
    ::close(out_);
    throw std::system_error{failed, std::generic_category(), command.front()};
  }
}

script_process::~script_process() {
  ::close(in_);
  ::close(out_);
  ::kill(-pid_, SIGKILL);
  while (::waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
  }
}

bool script_process::write_line(std::string_view text, milliseconds patience) {
  auto line = std::string{text} + "\n";
  auto rest = std::string_view{line};
  while (!rest.empty()) {
    auto const written = ::write(in_, rest.data(), rest.size());
    if (written > 0) {
      rest.remove_prefix(static_cast<std::size_t>(written));
    } else if (errno != EINTR && (errno != EAGAIN || !is_ready(in_, POLLOUT, patience))) {
      return false;
    }
  }
  return true;
}

std::optional<std::string> script_process::read_line(milliseconds patience,
                                                     std::function<void()> const& meanwhile) {
  auto const time = system_stopwatch{};
  auto const until = time.elapsed() + patience;
  while (true) {
    if (auto const end = rest_.find('\n'); end != std::string::npos) {
      auto line = rest_.substr(0, end);
      rest_.erase(0, end + 1);
      return line;
    }
    if (rest_.size() > kLineMax) {
      return std::nullopt;
    }
    auto const left = std::max(until - time.elapsed(), milliseconds{0});
    if (!is_ready(out_, POLLIN, std::min(left, kPollEvery))) {
      if (left == milliseconds{0}) {
        return std::nullopt;
      }
      meanwhile();
      continue;
    }
    auto some = std::array<char, 16'384>{};
    auto const read = ::read(out_, some.data(), some.size());
    if (read == 0 || (read < 0 && errno != EINTR && errno != EAGAIN)) {
      return std::nullopt;
    }
    rest_.append(some.data(), static_cast<std::size_t>(std::max<ssize_t>(read, 0)));
  }
}

}  // namespace chepiao::agent
