#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "platform/base/instant.h"

namespace chepiao {

// Something that is done once a day by itself, and whenever staff asks for it.
struct job {
  std::string name;  // stable, "backup"
  std::string text_zh;
  std::string text_en;
  seconds at{};  // after midnight in the operator's zone
  // Says what came of it, in one line without personal data; throws what went wrong.
  std::function<std::string()> work;
  // If set, it replaces `at`. While it gives nothing, the job is not listed and runs only on
  // request.
  std::function<std::optional<seconds>()> schedule = {};
  std::function<instant()> not_before = {};  // unless it is asked for
};

enum class job_outcome : std::uint8_t { never_ran, done, failed };

// What is kept of a job over restarts.
struct job_history {
  bool is_paused = false;
  instant started_at{};  // the last time; 1970: never
  instant ended_at{};
  job_outcome outcome{};
  std::string said;  // or what went wrong
  friend bool operator==(job_history const&, job_history const&) = default;
};

struct job_view {
  std::string name;
  std::string text_zh;
  std::string text_en;
  seconds at{};
  bool is_running = false;
  instant next{};  // meaningless while it is paused
  job_history history;
};

}  // namespace chepiao
