#pragma once

#include <optional>

#include "agency/tasks/writer.h"
#include "platform/base/clock.h"

namespace chepiao::bureau {

// Removes papers, callbacks and terminals' histories when they have been kept long enough, a little
// at a time; also parts of results that nobody reported within a day.
class shredder final : public chore {
 public:
  shredder(writer&, seconds kept, clock const&);

  std::optional<instant> next_due() const override { return next_; }
  void look(instant now) override;

 private:
  void shred(instant now);

  writer& writer_;
  seconds kept_;
  clock const& time_;
  instant next_{};
};

}  // namespace chepiao::bureau
