#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/language.h"

// Health checks. The dashboard shows their findings, and the alerts come from the same ones. The
// server's list is in wiring/health_checks.cc.

namespace chepiao::health {

// A text for staff.
struct bilingual {
  std::string zh;
  std::string en;

  std::string const& in(language reader) const { return reader == language::zh ? zh : en; }
};

enum class level : std::uint8_t {
  ok,
  notice,   // only on the dashboard
  warning,  // this and the next are alerts
  critical,
};
std::string_view name_of(level);  // stable: in the API

struct finding {
  level is{};
  bilingual summary;       // a few words
  std::string cause = {};  // an error message without secrets or personal data; only in alerts
  // What is affected, if that can be several things. A further one is a new alert.
  std::vector<std::string> subjects = {};
  // False if this does not end an alert: a figure is near its limit, or nothing has been observed
  // since the start.
  bool is_conclusive = true;

  bool is_alert() const { return is >= level::warning; }
};

struct check {
  std::string name;  // stable: in the API and in the `alerts` file
  bilingual label;
  bilingual advice;
  std::string page = {};  // of the console, such as "/jobs"
  // How long a problem, or its absence, must last before it is announced.
  seconds alert_after{0};
  seconds resolve_after{0};
  // Nothing if the feature is not in use. Called every few seconds, on any thread.
  std::function<std::optional<finding>()> run;
};
using check_list = std::vector<check>;

// A check that throws gives a warning.
std::optional<finding> run_check(check const&);

// Also true if the clock has been set back since, so that no wait lasts until it has caught up.
inline bool has_elapsed(milliseconds period, instant since, instant now) {
  return now < since || now - since >= period;
}

}  // namespace chepiao::health
