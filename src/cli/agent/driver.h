#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <string>

#include <boost/json.hpp>

#include "platform/base/instant.h"

namespace chepiao::agent {

struct typed {
  std::string text;
  std::string key = {};  // what is changed is changed once for it, if the host can do that
};

struct screen {
  std::string text;               // for people
  std::string code = "ok";        // else why the host did not do it
  boost::json::object data = {};  // the same for programs, all pages of it
};

enum class no_screen : std::uint8_t {
  unsent,  // the host never saw the command
  lost,    // it may have
};

// A host session that a terminal works. One thread.
class driver {
 public:
  virtual ~driver() = default;
  // Blocks, for a minute or two at most. `meanwhile` is called now and then until there is a
  // screen.
  virtual std::expected<screen, no_screen> type(typed const&,
                                                std::function<void()> const& meanwhile) = 0;
  // For how long the host may still be at work on a command that was lost. Only after that does a
  // look that finds nothing prove that nothing will be there. Nothing where a change that is asked
  // for twice under its key is made once.
  virtual milliseconds slowest() const { return milliseconds{0}; }
};

}  // namespace chepiao::agent
