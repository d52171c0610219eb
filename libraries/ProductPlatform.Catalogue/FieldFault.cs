namespace ProductPlatform.Catalogue;

/// <summary>The reason why a rule refuses a value. The dashboard, each API and the messages have their own words for it.</summary>
public enum FieldFault
{
    TooLong,
    NullCharacter,
    LoneSurrogate,
    NotLink,
    NotInteger,
    Negative,
    TooLarge,
    TooManyDecimals,
}
