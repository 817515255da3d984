package dev.usher.cli.command;

import dev.usher.text.DurationReader;
import dev.usher.text.InvalidTextException;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for options that take a number of some unit, or a length such as {@code 1h30}. */
public abstract class DurationOption implements ITypeConverter<Integer> {
  private final ChronoUnit unit;

  private DurationOption(ChronoUnit unit) {
    this.unit = unit;
  }

  @Override
  public Integer convert(String text) {
    try {
      return DurationReader.read(text, unit);
    } catch (InvalidTextException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  public static final class Millis extends DurationOption {
    public Millis() {
      super(ChronoUnit.MILLIS);
    }
  }

  public static final class Seconds extends DurationOption {
    public Seconds() {
      super(ChronoUnit.SECONDS);
    }
  }

  public static final class Minutes extends DurationOption {
    public Minutes() {
      super(ChronoUnit.MINUTES);
    }
  }

  public static final class Days extends DurationOption {
    public Days() {
      super(ChronoUnit.DAYS);
    }
  }
}
